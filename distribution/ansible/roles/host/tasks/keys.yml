# Gateways and the history writer get keys that never leave their hosts, and work only from their addresses in the tunnel.
- name: Create the services' keys
  ansible.builtin.shell: |
    set -eo pipefail
    umask 077
    install -d -m 700 -o everbook-{{ item }} /etc/everbook-{{ item }}
    cd /etc/everbook-{{ item }}
    if [ ! -e {{ item }}.key ]; then
        rm -f new.key
        said=$(/opt/everbook/bin/everbook key 1 --to new.key)
        echo "$said" | tail -n 1 >{{ item }}.pub
        chown everbook-{{ item }} new.key
        sync new.key {{ item }}.pub
        mv -v new.key {{ item }}.key
    fi
    cat {{ item }}.pub
  args:
    executable: /bin/bash
  loop: "{{ eb_clients | dict2items | selectattr('value.group', 'in', group_names) | map(attribute='key') | list }}"
  register: eb_keys
  changed_when: eb_keys.stdout_lines | length > 1

- name: Apply the keys and the venue file
  ansible.builtin.include_tasks: venue.yml
  when: inventory_hostname == eb_operator
