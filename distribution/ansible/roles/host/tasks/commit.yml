- ansible.builtin.import_tasks: wait.yml

- name: Activate the new release's rules
  ansible.builtin.command: /opt/everbook/bin/everbook upgrade commit {{ eb_as_operator }}
  changed_when: (eb_settled.stdout_lines[-1] | from_json).logicOutdated
