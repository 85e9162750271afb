# SPDX-License-Identifier: Apache-2.0
#
# Fedora, and RHEL 9 with the High Availability add-on and the Fast Datapath's OVN.

# The agent loads a module of its own, which nobody else may link.
%global __provides_exclude_from ^%{_libexecdir}/ovnha/.*$

Name:           ovnha
Version:        0.3.0
Release:        1%{?dist}
Summary:        Look after OVN databases that Pacemaker keeps available
License:        Apache-2.0
URL:            https://www.ovn.org
Source0:        %{name}-%{version}.tar.xz

BuildRequires:  gcc
BuildRequires:  make
BuildRequires:  pkgconfig(cmocka) >= 1.1.5
BuildRequires:  pkgconfig(jansson) >= 2.13
BuildRequires:  pkgconfig(libcmap) >= 3.0
BuildRequires:  pkgconfig(libcorosync_common) >= 3.0
BuildRequires:  pkgconfig(libcpg) >= 3.0
BuildRequires:  pkgconfig(libqb) >= 2.0
BuildRequires:  pkgconfig(libquorum) >= 3.0
BuildRequires:  pkgconfig(libvotequorum) >= 3.0
BuildRequires:  pkgconfig(libxml-2.0) >= 2.9
BuildRequires:  pkgconfig(nettle) >= 3.4
BuildRequires:  pkgconfig(pacemaker-cib) >= 2.1.5
BuildRequires:  pkgconfig(uuid)
Recommends:     openvswitch
Recommends:     pacemaker
Recommends:     resource-agents-ovnha = %{version}-%{release}

%description
The command ovnha is for people on the nodes of a cluster that runs the
resource agent ocf:ovnha:ovndb-servers. It says how all nodes are, what is
wrong and what the next step is, moves the active role, takes nodes out of
service and back, looks for known mistakes in the configuration, rebuilds the
last failover from the logs, saves and restores the databases, and lists what
was overwritten.

%package -n resource-agents-ovnha
Summary:        Pacemaker resource agent for highly available OVN databases
Requires:       (pacemaker or pacemaker-remote)
Requires:       pacemaker-cli
Recommends:     corosync
Recommends:     ovnha = %{version}-%{release}
Recommends:     ovn-central

%description -n resource-agents-ovnha
ocf:ovnha:ovndb-servers runs OVN's Northbound and Southbound ovsdb-server on
every node of a Pacemaker cluster: one node is active and accepts writes, the
others replicate from it. It starts nothing when it is installed: Pacemaker
does, when a resource is configured.

%package -n libovnha
Summary:        Clients and decisions for highly available OVSDB servers

%description -n libovnha
What the resource agent ocf:ovnha:ovndb-servers and the command ovnha are made
of.

%package -n libovnha-devel
Summary:        Headers of libovnha
Requires:       libovnha%{?_isa} = %{version}-%{release}

%description -n libovnha-devel
Headers, libovnha.pc and libovnha(3).

%prep
%autosetup

%build
%configure --with-ocfdir=%{_prefix}/lib/ocf
%make_build

%install
%make_install
rm %{buildroot}%{_libdir}/libovnha.la
rm %{buildroot}%{_libexecdir}/ovnha/ovnha_cluster.la

%check
%make_build check-pure

%files
%license LICENSE
%doc %{_docdir}/%{name}
%{_sbindir}/ovnha
%{_mandir}/man8/ovnha.8*
%{_datadir}/bash-completion/completions/ovnha
%dir %{_datadir}/ovnha
%{_datadir}/ovnha/examples

%files -n resource-agents-ovnha
%license LICENSE
%{_prefix}/lib/ocf/resource.d/ovnha
%dir %{_libexecdir}/ovnha
%{_libexecdir}/ovnha/ovnha-alert
%{_libexecdir}/ovnha/ovnha-helper
%{_libexecdir}/ovnha/ovnha_cluster.so
%{_mandir}/man7/ovnha-alert.7*
%{_mandir}/man7/ovnha_ovndb-servers.7*

%files -n libovnha
%license LICENSE
%{_libdir}/libovnha.so.1*

%files -n libovnha-devel
%{_includedir}/ovnha
%{_libdir}/libovnha.so
%{_libdir}/pkgconfig/libovnha.pc
%{_mandir}/man3/libovnha.3*

%changelog
* Fri Dec 25 2026 ovnha maintainers <maintainers@ovnha.example> - 0.3.0-1
- New version: see CHANGELOG.

* Mon Dec 21 2026 ovnha maintainers <maintainers@ovnha.example> - 0.2.0-1
- New version: see CHANGELOG.

* Sat Nov 21 2026 ovnha maintainers <maintainers@ovnha.example> - 0.1.0-1
- First packages.
