# The control machine keeps the operator's key, so that it outlives any host. It is saved only once the exchange runs, so a key
# without data means that the data is lost.
- name: Save the operator's key on the control machine
  when: eb_key_file is not exists
  run_once: true
  vars:
    holders: "{{ eb_inspected | selectattr('hasOperatorKey') | map(attribute='name') | list }}"
  block:
    - name: Check that a host has the operator's key
      ansible.builtin.assert:
        quiet: true
        that: holders | length > 0 or eb_configured | length == 0
        fail_msg: No host has the operator's key. Put your copy into {{ eb_key_file }}.

    - name: Read the operator's key
      ansible.builtin.slurp:
        src: /etc/everbook/operator.key
      delegate_to: "{{ holders | first | default(eb_operator) }}"
      no_log: true
      register: eb_key

    - name: Write the operator's key
      ansible.builtin.copy:
        content: "{{ eb_key.content | b64decode }}"
        dest: "{{ eb_key_file }}"
        mode: "600"
      delegate_to: localhost
      become: false
      no_log: true

- name: Give the first member that takes part the operator's key and profile
  ansible.builtin.copy:
    content: "{{ item.value }}\n"
    dest: /etc/everbook/{{ item.key }}
    owner: root
    mode: "600"
  with_dict:
    operator.key: "{{ lookup('ansible.builtin.file', eb_key_file) }}"
    profile: "config={{ eb_config | basename }}\ncredentials-file=operator.key\nas-session={{ everbook_operator_session }}"
  when: inventory_hostname == eb_operator
  no_log: true

- name: Remove them from the other hosts
  ansible.builtin.file:
    path: /etc/everbook/{{ item }}
    state: absent
  loop: [profile, operator.key]
  when: inventory_hostname != eb_operator and eb_host.hasOperatorKey
