- name: Create the WireGuard key, which never leaves the host
  ansible.builtin.shell: |
    set -e
    umask 077
    mkdir -p /etc/wireguard
    cd /etc/wireguard
    [ -s everbook.key ] || { wg genkey >everbook.key; sync everbook.key; echo created; }
    wg pubkey <everbook.key
  check_mode: false
  register: eb_tunnel_key
  changed_when: eb_tunnel_key.stdout_lines[0] == "created"

- name: Generate the tunnel's files
  ansible.builtin.command: >-
    {{ eb_release }}/bin/everbook network --config /etc/everbook/{{ eb_operator }}.properties --json
    --members {{ sites | map(attribute='entry') | join('; ') | quote }}
    {% for host in hosts %}
    {{ '--endpoint' if host in sites else '--client' }}
    {{ (host.name ~ '=' ~ (host.endpoint if host in sites else host.address)) | quote }}
    --key {{ host.name }}={{ host.key | default('') or hostvars[host.name].eb_tunnel_key.stdout_lines[-1] }}
    {% endfor %}
    {% for name, client in everbook_clients.items() %}
    --client {{ (name ~ '=' ~ client.address) | quote }} --key {{ (name ~ '=' ~ client.key) | quote }}
    {% endfor %}
  vars:
    # A skipped host stays in the tunnel with the key that the others know.
    recorded: "{{ eb_skipped | map('extract', hostvars, 'eb_host') | selectattr('key') | list }}"
    hosts: "{{ (ansible_play_hosts_all | map('extract', hostvars, 'eb_host') | list + recorded) | sort(attribute='name') }}"
    sites: "{{ hosts | selectattr('name', 'in', eb_sites + eb_leaving | map(attribute='name') | list) | list }}"
  delegate_to: "{{ eb_operator }}"
  run_once: true
  check_mode: false
  changed_when: false
  register: eb_network

- name: Install the tunnel's files
  vars:
    files: "{{ (eb_network.stdout_lines[-1] | from_json).hosts }}"
    own: "{{ files | selectattr('name', 'eq', inventory_hostname) | first }}"
  block:
    - name: Write the tunnel's files
      ansible.builtin.copy:
        content: "{{ item.value }}"
        dest: /etc/wireguard/everbook.{{ item.key }}
        mode: "600"
      with_dict:
        conf: "{{ own.wireguard }}"
        nft: "{{ own.nftables | default('', true) }}"
        reload: "{{ lookup('ansible.builtin.file', 'reload-tunnel.sh') }}\n"
      loop_control:
        label: "{{ item.key }}"
      register: eb_tunnel

    - name: Write the WireGuard files of your own clients
      ansible.builtin.copy:
        content: "{{ (files | selectattr('name', 'eq', item) | first).wireguard }}"
        dest: "{{ inventory_dir }}/{{ item }}.conf"
        mode: "644"
      loop: "{{ everbook_clients | list }}"
      delegate_to: localhost
      become: false
      run_once: true

# wg-quick uses wireguard-go if the kernel has no module.
- name: Start the tunnel
  ansible.builtin.systemd:
    name: wg-quick@everbook
    state: started
    enabled: true

# This runs every time, so that an interrupted run cannot leave the tunnel behind its files.
- name: Update the running tunnel
  ansible.builtin.command: bash /etc/wireguard/everbook.reload
  changed_when: eb_tunnel is changed
