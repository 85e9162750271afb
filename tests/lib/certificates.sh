# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# certificates.sh - creates NAME.key and NAME.pem in the current directory, with the common name NAME.

new_key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes)

make_ca() { # NAME
	openssl req -x509 "${new_key[@]}" -days 2 -subj "/CN=$1" -keyout "$1.key" -out "$1.pem" 2>/dev/null ||
		bail_out "cannot create the CA $1"
}

make_certificate() { # NAME CA
	openssl req "${new_key[@]}" -subj "/CN=$1" -keyout "$1.key" -out "$1.csr" 2>/dev/null ||
		bail_out "cannot create the key $1"
	sign_request "$1" "$2" "$1.pem"
}

sign_request() { # NAME CA FILE: another certificate for the same key
	openssl x509 -req -days 2 -in "$1.csr" -CA "$2.pem" -CAkey "$2.key" -CAcreateserial -out "$3" 2>/dev/null ||
		bail_out "cannot sign the certificate $3"
}

# Only `openssl ca` takes times in seconds.  START and END are as for date(1).
sign_for() { # NAME CA FILE START END [EXTENSION]: NAME and CA are equal for a root
	local -a issuer=(-cert "$2.pem")
	[[ $1 != "$2" ]] || issuer=(-selfsign)
	[[ -e $1.csr ]] || openssl req "${new_key[@]}" -subj "/CN=$1" -keyout "$1.key" -out "$1.csr" 2>/dev/null
	printf '%s\n' '[ca]' default_ca=own '[own]' database=index new_certs_dir=. rand_serial=yes default_md=sha256 \
		policy=names x509_extensions=extensions '[names]' commonName=supplied '[extensions]' \
		"${6:-basicConstraints=CA:FALSE}" >ca.conf
	: >index
	openssl ca -batch -notext -config ca.conf "${issuer[@]}" -keyfile "$2.key" -in "$1.csr" -out "$3" \
		-startdate "$(date -u -d "$4" +%y%m%d%H%M%SZ)" -enddate "$(date -u -d "$5" +%y%m%d%H%M%SZ)" 2>/dev/null
}
