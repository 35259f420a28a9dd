# A site that the exchange does not list yet cannot become ready.
- name: Wait until the sites that take part are ready and have caught up
  ansible.builtin.command: /opt/everbook/bin/everbook status --config {{ eb_config }} --json
  when: not ansible_check_mode
  changed_when: false
  register: eb_settled
  failed_when: not settled
  until: settled
  retries: "{{ everbook_wait | int // 3 }}"
  delay: 2
  vars:
    status: "{{ eb_settled.stdout_lines[-1] | from_json if eb_settled.rc | default(2) < 2 else {} }}"
    sites: "{{ status.sites | selectattr('name', 'in', eb_reached_sites | difference(eb_unlisted_names)) | list }}"
    due: "{{ sites | selectattr('answered') | rejectattr('role', 'eq', eb_excused_role | default('')) | list }}"
    settled: "{{ status.serving | default(false) and sites | map(attribute='answered') is all and due | map(attribute='ready') is all
      and due | map(attribute='caughtUp') is all and due | map(attribute='figures.lagging', default=0) is not any }}"
