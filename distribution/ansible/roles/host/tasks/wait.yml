- name: Wait until every site is ready and has caught up
  ansible.builtin.command: /opt/everbook/bin/everbook status --config {{ eb_config }} --wait {{ everbook_wait }} --json
  changed_when: false
  register: eb_settled
