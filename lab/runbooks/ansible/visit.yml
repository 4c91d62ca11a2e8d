# One run of the script on `host`. Exit code 3 means that the next step is on another host.
- name: Run the steps of {{ host }}
  when: not (complete | default(false))
  block:
    - name: Run the script on {{ host }}
      ansible.builtin.command:
        argv: >-
          {{ ['bash', '--login', hostvars[host].copied.dest | default(runbook_script), '--porcelain', '--yes']
             + (['--continue', position] if position is defined
                else ['--again'] if again | default(false) | bool
                else ['--continue', 'last'] if resume | default(false) | bool else [])
             + (['--confirm', confirm | string] if confirm is defined else [])
             + (['LOST_HOSTS=' + lost] if lost is defined else []) }}
      delegate_to: "{{ host }}"
      register: result
      changed_when: result.stdout_lines | select('match', '  [+] ') | list | length > 0
      failed_when: false

    - name: Report from {{ host }}
      ansible.builtin.debug:
        msg: "{{ result.stdout_lines | default([result.msg | default('')]) | reject('match', '@') | list + result.stderr_lines | default([]) }}"
      failed_when: result.rc | default(1) not in [0, 3]

    - name: Note where to go on
      ansible.builtin.set_fact:
        complete: "{{ result.rc == 0 }}"
        position: "{{ (result.stdout_lines | select('match', '  bash .* --continue ') | list | last | default('-')).split() | last }}"
        route: "{{ (result.stdout_lines | select('match', '@route ') | list | last | default('@route')).split()[1:] }}"
