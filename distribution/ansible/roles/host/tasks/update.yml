# A sole member needs every standby's confirmation when it starts, and other members need a majority without this one.
- name: Query the sites before the update
  ansible.builtin.command: /opt/everbook/bin/everbook status --config {{ eb_config }} --json
  when: eb_skipped_sites | length > 0
  check_mode: false
  changed_when: false
  failed_when: eb_before.rc > 1
  register: eb_before

- name: Decide whether the exchange can spare the site
  ansible.builtin.set_fact:
    eb_is_needed: "{{ eb_skipped_sites | length > 0 and inventory_hostname in eb_voters
      and (spare | length * 2 <= eb_voters | length if eb_voters[1:] else sites | rejectattr('answered') | list | length > 0) }}"
  vars:
    sites: "{{ (eb_before.stdout_lines[-1] | from_json).sites }}"
    spare: "{{ sites | selectattr('ready') | map(attribute='name') | intersect(eb_voters) | difference([inventory_hostname]) }}"

- name: Leave the site running as it is
  ansible.builtin.import_tasks: skip.yml
  when: eb_is_needed
  vars:
    note: Did not update the site {{ inventory_hostname }}, because its restart would stop the exchange while other sites are down.

- name: Update the site
  ansible.builtin.include_tasks: restart.yml
  when: not eb_is_needed
