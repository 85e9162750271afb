# SPDX-License-Identifier: Apache-2.0
#
# Fedora, and RHEL 9 with the High Availability add-on and the Fast Datapath's OVN.  These packages
# have never been installed on either: see doc/install.md.

# The agent loads a module of its own, which nobody else may link.
%global __provides_exclude_from ^%{_libexecdir}/ovnha/.*$

%global selinuxtype targeted
%global selinuxmodule %{_datadir}/selinux/packages/%{selinuxtype}/ovnha.cil

Name:           ovnha
Version:        2.0.0
Release:        1%{?dist}
Summary:        Management command for highly available OVN databases
License:        Apache-2.0
URL:            https://www.ovn.org
Source0:        %{name}-%{version}.tar.xz

%if 0%{?rhel} == 9
# Its default compiler does not support C23.
%global enable_toolset . /opt/rh/gcc-toolset-14/enable
BuildRequires:  gcc-toolset-14
BuildRequires:  gcc-toolset-14-gcc-plugin-annobin
%else
BuildRequires:  gcc >= 14
%endif
BuildRequires:  make
BuildRequires:  pkgconfig(cmocka) >= 1.1.5
BuildRequires:  pkgconfig(glib-2.0) >= 2.66
BuildRequires:  pkgconfig(jansson) >= 2.13
BuildRequires:  pkgconfig(libcfg) >= 3.0
BuildRequires:  pkgconfig(libcmap) >= 3.0
BuildRequires:  pkgconfig(libcorosync_common) >= 3.0
BuildRequires:  pkgconfig(libcpg) >= 3.0
BuildRequires:  pkgconfig(libmicrohttpd) >= 0.9.71
BuildRequires:  pkgconfig(libqb) >= 2.0
BuildRequires:  pkgconfig(libquorum) >= 3.0
BuildRequires:  pkgconfig(libvotequorum) >= 3.0
BuildRequires:  pkgconfig(libxml-2.0) >= 2.9
BuildRequires:  pkgconfig(libssl) >= 1.1.1
BuildRequires:  pkgconfig(nettle) >= 3.5
BuildRequires:  pkgconfig(pacemaker-cib) >= 2.1.2
BuildRequires:  pkgconfig(pacemaker-pe_rules) >= 2.1.2
BuildRequires:  pkgconfig(uuid)
BuildRequires:  selinux-policy-devel
# By file, because the Fast Datapath has the version in the name, as in ovn24.03-central.
Recommends:     /usr/bin/ovsdb-client
Recommends:     pacemaker
Recommends:     resource-agents-ovnha = %{version}-%{release}

%description
The ovnha command manages OVN databases that run under the Pacemaker resource
agent ocf:ovnha:ovndb-servers. It reports the status of the cluster as text,
JSON or Prometheus metrics, performs switchovers, puts nodes in standby,
checks the configuration, reconstructs failovers from the logs, backs up and
restores the databases, and recovers changes from preserved databases.

%package -n resource-agents-ovnha
Summary:        Pacemaker resource agent for highly available OVN databases
Requires:       (pacemaker or pacemaker-remote)
Requires:       pacemaker-cli
Requires:       (ovnha-selinux = %{version}-%{release} if selinux-policy-%{selinuxtype})
Recommends:     corosync
Recommends:     ovnha = %{version}-%{release}
Recommends:     /usr/bin/ovn-northd

%description -n resource-agents-ovnha
ocf:ovnha:ovndb-servers runs OVN's Northbound and Southbound databases, and
optionally ovn-northd, on a Pacemaker cluster. One node is active and accepts
writes, and the other nodes replicate from it synchronously. If the active
node fails, a replica is promoted, provided that its data is current.

This package contains that agent and its daemon, agents for a standalone
ovn-northd and for OVSDB relays, an alert agent, and their manual pages.
Installing the package starts no service.

%package selinux
Summary:        SELinux policy module for highly available OVN databases
BuildArch:      noarch
Requires:       selinux-policy-%{selinuxtype}
Requires(post): selinux-policy-%{selinuxtype}
%{?selinux_requires}

%description selinux
This policy module labels OVN's ports and directories, so that the database
servers that ovnha starts can run confined under enforcing SELinux.

%package -n libovnha
Summary:        Client library for highly available OVN databases

%description -n libovnha
libovnha reports which node of an ovnha cluster is active and which addresses
OVN's clients use, and notifies a program when they change.

%package -n libovnha-devel
Summary:        Development files for libovnha
Requires:       libovnha%{?_isa} = %{version}-%{release}

%description -n libovnha-devel
This package contains the headers, the pkg-config file and the manual page of
libovnha.

%prep
%autosetup

%build
%{?enable_toolset}
%configure --with-ocfdir=%{_prefix}/lib/ocf
%make_build

%install
%{?enable_toolset}
%make_install
rm %{buildroot}%{_libdir}/libovnha.la
rm %{buildroot}%{_libexecdir}/ovnha/ovnha_*.la
install -D -p -m 0644 selinux/ovnha.cil %{buildroot}%{selinuxmodule}

%check
%{?enable_toolset}
%make_build check-pure

%pre selinux
%selinux_relabel_pre -s %{selinuxtype}

%post selinux
%selinux_modules_install -s %{selinuxtype} %{selinuxmodule}

%postun selinux
if [ $1 -eq 0 ]; then
    %selinux_modules_uninstall -s %{selinuxtype} ovnha
fi

%posttrans selinux
%selinux_relabel_post -s %{selinuxtype}
# A start without the module leaves these directories with Pacemaker's label.
restorecon -Ri /run/ovn /run/ovnha || :

%files
%license LICENSE
%doc %{_docdir}/%{name}
%{_sbindir}/ovnha
%{_mandir}/man8/ovnha.8*
%{_datadir}/bash-completion/completions/ovnha
%dir %{_datadir}/ovnha
%{_datadir}/ovnha/examples
%{_datadir}/ovnha/ovnha.schema.json

%files -n resource-agents-ovnha
%license LICENSE
%dir %{_prefix}/lib/firewalld
%dir %{_prefix}/lib/firewalld/services
%{_prefix}/lib/firewalld/services/ovnha-ic-replication.xml
%{_prefix}/lib/firewalld/services/ovnha-replication.xml
%{_prefix}/lib/ocf/resource.d/ovnha
%dir %{_libexecdir}/ovnha
%{_libexecdir}/ovnha/ovnha-alert
%{_libexecdir}/ovnha/ovnha-feeder
%{_libexecdir}/ovnha/ovnha-gate
%{_libexecdir}/ovnha/ovnha-helper
%{_libexecdir}/ovnha/ovnha-heuristic
%{_libexecdir}/ovnha/ovnha_cluster.so
%{_libexecdir}/ovnha/ovnha_tls.so
%{_sbindir}/fence_ovnha_delay
%{_mandir}/man8/fence_ovnha_delay.8*
%{_mandir}/man7/ocf_ovnha_cluster-proxy.7*
%{_mandir}/man7/ocf_ovnha_ovn-northd.7*
%{_mandir}/man7/ocf_ovnha_ovn-relay.7*
%{_mandir}/man7/ocf_ovnha_ovndb-servers.7*
%{_mandir}/man7/ovnha-alert.7*
%{_mandir}/man7/ovnha_cluster-proxy.7*
%{_mandir}/man7/ovnha_ovn-northd.7*
%{_mandir}/man7/ovnha_ovn-relay.7*
%{_mandir}/man7/ovnha_ovndb-servers.7*

%files selinux
%license LICENSE
%{selinuxmodule}
%ghost %verify(not md5 size mode mtime) %{_sharedstatedir}/selinux/%{selinuxtype}/active/modules/200/ovnha

%files -n libovnha
%license LICENSE
%{_libdir}/libovnha.so.1*

%files -n libovnha-devel
%{_includedir}/ovnha
%{_libdir}/libovnha.so
%{_libdir}/pkgconfig/libovnha.pc
%{_mandir}/man3/libovnha.3*

%changelog
* Sat Jan 09 2027 ovnha maintainers <maintainers@ovnha.example> - 2.0.0-1
- New version: see CHANGELOG.

* Sat Jan 09 2027 ovnha maintainers <maintainers@ovnha.example> - 1.4.0-1
- New version: see CHANGELOG.

* Mon Jan 04 2027 ovnha maintainers <maintainers@ovnha.example> - 1.3.0-1
- New version: see CHANGELOG.

* Sun Jan 03 2027 ovnha maintainers <maintainers@ovnha.example> - 1.2.0-1
- New version: see CHANGELOG.

* Fri Jan 01 2027 ovnha maintainers <maintainers@ovnha.example> - 1.1.0-1
- New version: see CHANGELOG.

* Thu Dec 31 2026 ovnha maintainers <maintainers@ovnha.example> - 1.0.0-1
- New version: see CHANGELOG.

* Wed Dec 30 2026 ovnha maintainers <maintainers@ovnha.example> - 0.5.0-1
- New version: see CHANGELOG.

* Tue Dec 29 2026 ovnha maintainers <maintainers@ovnha.example> - 0.4.0-1
- New version: see CHANGELOG.

* Fri Dec 25 2026 ovnha maintainers <maintainers@ovnha.example> - 0.3.0-1
- New version: see CHANGELOG.

* Mon Dec 21 2026 ovnha maintainers <maintainers@ovnha.example> - 0.2.0-1
- New version: see CHANGELOG.

* Sat Nov 21 2026 ovnha maintainers <maintainers@ovnha.example> - 0.1.0-1
- First packages.
