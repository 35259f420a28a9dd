- name: Check that the sites can be changed
  ansible.builtin.assert:
    quiet: true
    that: item.holds
    fail_msg: "{{ item.otherwise }}"
  run_once: true
  loop:
    - holds: "{{ eb_has_leader }}"
      otherwise: The exchange has no leader. See 'The quorum is lost' in docs/operate/troubleshooting.md.
    - holds: "{{ eb_leaving | selectattr('answered') | rejectattr('name', 'in', groups.retired | default([])) | list == [] }}"
      otherwise: A site that is not in the inventory still runs. Put its host into the group retired.
    - holds: "{{ groups.retired | default([]) | intersect(groups.everbook) == [] }}"
      otherwise: A host in the group retired must not be in the group everbook.
    - holds: "{{ new | map('regex_replace', '=.*') | intersect(eb_status.sites | default([]) | map(attribute='name'))
        | length == new | intersect(eb_listed_standbys) | length }}"
      otherwise: A site's id or address has changed, or a member has become a standby. Add a host with a new name instead.
    - holds: "{{ new | reject('in', eb_listed_standbys) | map('regex_search', '(?<==)[0-9]+') | map('int')
        | intersect(eb_status.sites | default([]) | map(attribute='member')) == [] }}"
      otherwise: A new site has the everbook_id of a site that the exchange still lists. Give it a new id.
  loop_control:
    label: "{{ index }}"
    index_var: index
  vars:
    new: "{{ eb_new_members + eb_new_standbys }}"

- ansible.builtin.import_tasks: prepare.yml

# New standbys come first, so that the exchange is never without one.
- name: Change the sites
  ansible.builtin.command: >-
    /opt/everbook/bin/everbook replace --config /etc/everbook/{{ eb_running[0] }}.properties --wait {{ everbook_wait }}
    --reason {{ everbook_reason | quote }} {{ item }}
  loop: "{{ [standbys, members] | map('trim') | select | list }}"
  vars:
    standbys: "{{ '--standby --with ' ~ eb_new_standbys | join(',') | quote if eb_new_standbys }}"
    members: >-
      {{ '--with ' ~ eb_new_members | join(',') | quote if eb_new_members }}
      {{ '--site ' ~ eb_leaving | map(attribute='name') | join(',') if eb_leaving }}
      {{ '--force' if eb_leaving and everbook_force | bool }}
  delegate_to: "{{ eb_running[0] }}"
  run_once: true

- name: Stop the retired hosts and delete their secrets, but keep their data
  ansible.builtin.shell: |
    set -e
    systemctl disable --now {{ eb_host.enabled | join(' ') }} wg-quick@everbook
    rm -rf /etc/everbook /etc/everbook-backup /etc/everbook-gateway /etc/everbook-history /etc/wireguard/everbook.*
  when: inventory_hostname not in groups.everbook
