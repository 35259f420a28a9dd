- name: Choose the standby
  ansible.builtin.set_fact:
    eb_promoted: "{{ everbook_promote or (able + others) | first | default('') }}"
  vars:
    standbys: "{{ eb_status.sites | default([]) | selectattr('promotable', 'defined') | selectattr('name', 'in', eb_running) | list }}"
    able: "{{ standbys | selectattr('promotable') | map(attribute='name') | list }}"
    others: "{{ standbys | map(attribute='name') | list }}"

- name: Check that a promotion is needed and possible
  ansible.builtin.import_tasks: require.yml
  vars:
    conditions:
      - holds: "{{ not eb_has_leader }}"
        otherwise: "{{ eb_status.leader | default('') }} leads the exchange. To change its members, run everbook.exchange.replace."
      - holds: "{{ eb_promoted in eb_running }}"
        otherwise: >-
          {{ eb_promoted or 'No standby' }} {{ 'does not run' if eb_promoted else 'runs' }} on a host that responded. If no site has
          survived, run everbook.exchange.restore.

# The standby itself refuses a promotion that could cause a split brain or lose a paid withdrawal.
- name: Promote the standby
  ansible.builtin.command: >-
    /opt/everbook/bin/everbook promote --config {{ eb_config }} --reason {{ everbook_reason | quote }}
    {{ '--force' if everbook_force | bool else '' }}
  when: inventory_hostname == eb_promoted
  register: eb_promotion
  changed_when: true

- name: Show what was kept
  ansible.builtin.debug:
    msg: "{{ eb_promotion.stdout_lines | default([]) + [next] }}"
  when: inventory_hostname == eb_promoted
  vars:
    next: >-
      {{ eb_promoted }} is the only member. Operators' commands run on {{ eb_operator }}. Next, run everbook.exchange.reopen, and
      everbook.exchange.replace to restore the redundancy.

- name: Distribute the operator's key
  ansible.builtin.import_tasks: operator.yml
