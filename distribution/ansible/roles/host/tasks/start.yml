- name: Start the site
  ansible.builtin.systemd:
    name: "{{ eb_unit }}"
    state: started
    enabled: true
  when: eb_is_site

- name: Wait for the sites
  ansible.builtin.import_tasks: wait.yml
  when: inventory_hostname == eb_operator
  vars:
    eb_excused_role: SUPERSEDED

# A promotion or a restore has dropped this site's last records.
- name: Seed a superseded site again, and keep its directory as evidence
  ansible.builtin.shell: |
    set -e
    directory={{ eb_host.directory | quote }}
    systemctl stop {{ eb_unit }}
    mv "$directory" "$directory-evidence-$(date -u +%Y%m%dT%H%M%SZ)"
    install -d -m 700 -o everbook "$directory"
    systemctl start {{ eb_unit }}
  when: eb_is_site and inventory_hostname in eb_superseded
  changed_when: true

- name: Wait for the seeded sites
  ansible.builtin.include_tasks: wait.yml
  when: inventory_hostname == eb_operator and eb_superseded | length > 0

- name: Distribute the operator's key
  ansible.builtin.import_tasks: operator.yml
