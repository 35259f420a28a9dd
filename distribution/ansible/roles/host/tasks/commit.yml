- name: Wait for the sites
  ansible.builtin.import_tasks: wait.yml

- name: Activate the new release's rules
  ansible.builtin.command: /opt/everbook/bin/everbook upgrade commit {{ eb_as_operator }}
  when: eb_skipped == [] and not ansible_check_mode
  changed_when: (eb_settled.stdout_lines[-1] | from_json).logicOutdated

- name: Report that the commit was skipped
  ansible.builtin.debug:
    msg: Did not commit the upgrade, because {{ eb_skipped | join(', ') }} may still run the former release.
  when: eb_skipped != []
