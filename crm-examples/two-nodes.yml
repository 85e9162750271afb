# SPDX-License-Identifier: Apache-2.0
#
# Builds the site of doc/tutorial.md with ansible-core.  All machines must have the tutorial's packages, and
# the nodes must resolve their names.  Set the variables below, keep any passwords in a vault, and run:
#     ansible-playbook -i node1,node2 two-nodes.yml
#
# It creates what is missing, and changes nothing that exists.
---
- name: Run the OVN databases on two nodes
  hosts: all
  become: true
  any_errors_fatal: true
  gather_facts: false
  vars:
    vip: 192.0.2.10
    vip_prefix: 24
    witness: witness
    watchdog: /dev/watchdog
    # The CAs of doc/security.md, with which you sign the clients' certificates, are kept in pki_directory on
    # this machine.  To use your own files instead, put tls_files into /etc/ovn of the first node beforehand.
    tls: true
    pki_directory: "{{ lookup('env', 'HOME') }}/ovn-pki-{{ vip }}"
    # With a device for each node, the site is that of doc/without-witness.md, and uses the router.
    fencing_devices: {}
    #   node1: fence_ipmilan ip=192.0.2.101 username=fence lanplus=1
    #   node2: fence_ipmilan ip=192.0.2.102 username=fence lanplus=1
    # The password of each device that needs one, by the same names.
    fencing_passwords: {}
    router: 192.0.2.254
    has_witness: "{{ not fencing_devices }}"
    nodes: "{{ ansible_play_hosts_all | join(' ') }}"
    machines: "{{ ansible_play_hosts_all + ([witness] if has_witness else []) }}"
    backup_units: /usr/share/ovnha/examples
    has_databases: >-
      {{ resources.stdout is search('id="ovndb"') }}
    tls_files: [ovn.key, ovn.pem, ca.pem, sb-ca.pem]
    tls_parameters: >-
      nb_master_protocol=ssl sb_master_protocol=ssl
      ovn_nb_db_privkey=/etc/ovn/ovn.key ovn_nb_db_cert=/etc/ovn/ovn.pem ovn_nb_db_cacert=/etc/ovn/ca.pem
      ovn_sb_db_privkey=/etc/ovn/ovn.key ovn_sb_db_cert=/etc/ovn/ovn.pem ovn_sb_db_cacert=/etc/ovn/sb-ca.pem
  tasks:
    # A cluster without a CIB has never run, so it is set up again.
    - name: Read the name of the cluster
      ansible.builtin.shell: >-
        test -e /var/lib/pacemaker/cib/cib.xml &&
        awk '$1 == "cluster_name:" { print $2 }' /etc/corosync/corosync.conf
      register: cluster
      changed_when: false
      failed_when: false
      check_mode: false

    # Debian starts a single-node cluster with this name.
    - name: Find the clusters that must not be replaced
      ansible.builtin.set_fact:
        existing: >-
          {{ ansible_play_hosts_all | map('extract', hostvars, ['cluster', 'stdout'])
             | reject('in', ['', 'debian']) | list }}

    - name: Stop if only one node has a cluster
      ansible.builtin.assert:
        that: existing | length != 1
        fail_msg: To add a node, follow "Replace a node" in doc/administration.md.

    - name: Create the cluster
      when: not existing
      block:
        # pcs needs it only once, so nobody has to know it.  Set hacluster_password to choose one.
        - name: Choose the password of hacluster
          ansible.builtin.set_fact:
            password: "{{ hacluster_password | default(lookup('password', '/dev/null length=32 chars=ascii_letters,digits')) }}"
          no_log: true
          run_once: true

        - name: Set it
          ansible.builtin.command:
            cmd: chpasswd
            stdin: hacluster:{{ password }}
          delegate_to: "{{ item }}"
          loop: "{{ machines }}"
          no_log: true
          run_once: true

        - name: Authenticate the machines
          ansible.builtin.command:
            cmd: pcs host auth {{ machines | join(' ') }} -u hacluster
            stdin: "{{ password }}"
          no_log: true
          run_once: true

        - name: Configure Corosync
          ansible.builtin.command: >-
            pcs cluster setup ovn {{ nodes }} totem {{ 'token=1000 consensus=250' if has_witness else 'consensus=200' }} --force
          run_once: true

        - name: Let the witness admit only nodes with a certificate
          ansible.builtin.shell: |
            set -e
            . /etc/default/corosync-qnetd
            case $COROSYNC_QNETD_OPTIONS in *"-s req") ;; *)
              echo "COROSYNC_QNETD_OPTIONS=\"$COROSYNC_QNETD_OPTIONS -s req\"" >>/etc/default/corosync-qnetd
            esac
            systemctl restart corosync-qnetd
          delegate_to: "{{ witness }}"
          when: has_witness
          run_once: true

        - name: Add the witness and the watchdogs
          ansible.builtin.command: "{{ item }}"
          loop:
            - >-
              pcs quorum device add --force timeout=1250 sync_timeout=3000
              model net host={{ witness }} algorithm=ffsplit tls=required
              heuristics mode=on interval=1000 exec_ovnha=/usr/libexec/ovnha/ovnha-heuristic
            - pcs stonith sbd enable watchdog={{ watchdog }} SBD_WATCHDOG_TIMEOUT=5
          when: has_witness
          run_once: true

        - name: Start the cluster
          ansible.builtin.command: "{{ item }}"
          loop:
            - pcs cluster enable --all
            - pcs cluster start --all --wait=120
          run_once: true

        - name: Let the watchdogs fence
          ansible.builtin.command: pcs property set stonith-watchdog-timeout=10s
          when: has_witness
          run_once: true

    - name: List the resources
      ansible.builtin.command: cibadmin --query --scope resources
      register: resources
      changed_when: false
      check_mode: false
      no_log: true
      run_once: true

    - name: Stop if a password would be on a command line
      ansible.builtin.assert:
        that: fencing_devices[item] is not search('passw(or)?d=')
        fail_msg: Move the password of {{ item }} from fencing_devices to fencing_passwords.
      loop: "{{ fencing_devices | list }}"
      when: resources.stdout is not search('id="fence-' ~ item ~ '"')
      run_once: true

    - name: Store the passwords of the fencing devices
      ansible.builtin.copy:
        content: "{{ fencing_passwords[item] }}"
        dest: /etc/fence-{{ item }}.password
        force: false
        mode: "0600"
      loop: "{{ fencing_passwords | list }}"
      no_log: true

    - name: Create the fencing devices
      ansible.builtin.command: >-
        pcs stonith create fence-{{ item }} {{ fencing_devices[item] }}
        pcmk_host_list={{ item }}
        {% if item in fencing_passwords %}password_script='cat /etc/fence-{{ item }}.password'{% endif %}
      loop: "{{ fencing_devices | list }}"
      when: resources.stdout is not search('id="fence-' ~ item ~ '"')
      no_log: true
      run_once: true

    - name: Monitor each device from the other node
      ansible.builtin.command: pcs constraint location fence-{{ item }} avoids {{ item }}
      loop: "{{ fencing_devices | list }}"
      when: resources.stdout is not search('id="fence-' ~ item ~ '"')
      run_once: true

    - name: Decide the race to fence
      ansible.builtin.script: two-nodes-fencing.pcs
      environment:
        NODES: "{{ nodes }}"
        ROUTER: "{{ router }}"
      when: not has_witness and resources.stdout is not search('type="fence_(ovnha_delay|heuristics_ping)"')
      run_once: true

    - name: Stop if the databases already run without TLS
      ansible.builtin.assert:
        that: resources.stdout is search('name="nb_master_protocol" value="ssl"')
        fail_msg: Follow "Converting a running cluster" in doc/security.md, or set tls to false.
      when: tls | bool and has_databases
      run_once: true

    - name: Install the TLS files
      when: tls | bool and not has_databases
      block:
        - name: Look for the site's own files
          ansible.builtin.stat:
            path: /etc/ovn/ovn.key
          register: own_key
          run_once: true

        # Only the nodes are sure to have ovs-pki.  /run is in memory, so no CA key reaches a node's disk.
        - name: Create the CAs, and the certificates of the nodes and of a client
          ansible.builtin.shell: |
            set -e
            work=$(mktemp -d -p /run)
            trap 'rm -rf "$work"' EXIT
            cd "$work"
            for step in init "req+sign ovn controller" "req+sign client controller"; do
              ovs-pki --dir=pki --log=pki.log $step >&2
            done
            mv ovn-privkey.pem ovn.key
            mv ovn-cert.pem ovn.pem
            cp pki/controllerca/cacert.pem ca.pem
            cat pki/controllerca/cacert.pem pki/switchca/cacert.pem >sb-ca.pem
            tar -cz pki client-privkey.pem client-cert.pem {{ tls_files | join(' ') }} | base64
          register: pki
          when: not own_key.stat.exists
          no_log: true
          run_once: true

        # A directory from an earlier run is kept, and its files are used.
        - name: Keep them on this machine
          ansible.builtin.shell:
            cmd: |
              set -e
              work=$(mktemp -d {{ pki_directory | quote }}.XXXXXX)
              base64 -d | tar -xzf - -C "$work"
              mv "$work" {{ pki_directory | quote }}
            stdin: "{{ pki.stdout }}"
            creates: "{{ pki_directory }}"
          delegate_to: localhost
          become: false
          when: not own_key.stat.exists
          no_log: true
          run_once: true

        # The key comes last, so that an interrupted run is repeated.
        - name: Give the first node its files
          ansible.builtin.copy:
            src: "{{ pki_directory }}/{{ item }}"
            dest: /etc/ovn/{{ item }}
            mode: "{{ '0600' if item.endswith('.key') else '0644' }}"
          loop: "{{ tls_files | reverse | list }}"
          when: not own_key.stat.exists
          no_log: true
          run_once: true

        - name: Read the files from the first node
          ansible.builtin.slurp:
            src: /etc/ovn/{{ item }}
          loop: "{{ tls_files }}"
          register: first_node
          no_log: true
          run_once: true

        - name: Copy them to the other node
          ansible.builtin.copy:
            content: "{{ item.content | b64decode }}"
            dest: "{{ item.source }}"
            force: false
            mode: "{{ '0600' if item.source.endswith('.key') else '0644' }}"
          loop: "{{ first_node.results }}"
          no_log: true

    - name: Create the databases and the virtual IP
      ansible.builtin.script: "{{ 'witness.pcs' if has_witness else 'two-nodes.pcs' }}"
      environment:
        VIP: "{{ vip }}"
        PREFIX: "{{ vip_prefix }}"
        PARAMETERS: "{{ tls_parameters if tls | bool else '' }}"
      when: not has_databases
      run_once: true

    - name: Install the units for the nightly backup
      ansible.builtin.copy:
        src: "{{ backup_units }}/ovnha-backup.{{ item }}"
        dest: /etc/systemd/system/ovnha-backup.{{ item }}
        remote_src: true
        force: false
        mode: "0644"
      loop: [service, timer]

    - name: Enable the nightly backup
      ansible.builtin.systemd:
        name: ovnha-backup.timer
        enabled: true
        state: started
      tags: timer
