# Starts, restarts and stops the services other than the site.
- name: Stop the services that the host should no longer run
  ansible.builtin.shell: |
    set -e
    systemctl disable --now {{ item }}
    rm -rf {{ '/etc/everbook/backup.env /etc/everbook-backup' if item is match('everbook-backup@') else '/etc/' ~ item }}
  changed_when: true
  loop: "{{ eb_host.enabled | reject('match', 'everbook-site@') | reject('in', wanted) | list }}"
  vars:
    wanted:
      - "{{ 'everbook-gateway' if 'gateways' in group_names else '' }}"
      - "{{ 'everbook-history' if 'history' in group_names else '' }}"
      - "{{ 'everbook-backup@' ~ inventory_hostname if 'backup' in group_names else '' }}"
      - "{{ 'everbook-console@' ~ inventory_hostname if eb_is_site and everbook_console | bool else '' }}"

- name: Run the gateway
  ansible.builtin.include_tasks: client.yml
  when: "'gateways' in group_names"
  vars:
    client: gateway
    own_settings: "{{ everbook_gateway_settings }}"
    own_files: "{{ everbook_gateway_files }}"
    health: "{{ everbook_gateway_metrics }}/health/ready"

- name: Run the history writer
  ansible.builtin.include_tasks: client.yml
  when: "'history' in group_names"
  vars:
    client: history
    own_settings: "{{ everbook_history_settings }}"
    own_files: "{{ everbook_history_files }}"
    health: "{{ everbook_history_metrics }}/health/ready"

- name: Run the backup
  ansible.builtin.include_tasks: backup.yml
  when: "'backup' in group_names"

- name: Run the console
  ansible.builtin.include_tasks: console.yml
  when: eb_is_site and everbook_console | bool
