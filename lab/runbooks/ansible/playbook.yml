# ansible-playbook -i inventory.yml playbook.yml
#
# Runs the script on one host at a time, in the order that the script asks for. It does not ask before the first change.
# It fails where the script stops or waits for you, and it goes on with an unfinished run only if you say so:
#   -e resume=true    Go on with the last run
#   -e confirm=CODE   Answer the question for which the script has printed --confirm CODE
#   -e again=true     Begin a new run
#   -e lost=HOST,...  Skip these hosts, where the script allows that
- name: Copy the script
  hosts: runbook
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Copy the script to each host
      ansible.builtin.copy: {src: "{{ runbook_script }}", dest: "{{ runbook_directory }}/{{ runbook_script }}", mode: "0755"}
      when: inventory_hostname not in (lost | default('')).split(',')
      register: copied

- name: Run the script
  hosts: runbook
  gather_facts: false
  run_once: true
  any_errors_fatal: true
  tasks:
    - name: Begin on a host that answers
      ansible.builtin.include_tasks: visit.yml
      vars:
        host: "{{ groups.runbook | map('extract', hostvars) | selectattr('copied.dest', 'defined') | map(attribute='inventory_hostname') | first }}"

    - name: Visit the other hosts
      ansible.builtin.include_tasks: visit.yml
      loop: "{{ route }}"
      loop_control: {loop_var: host}

    # A resumed run that had changed nothing has gone back to its preconditions, which makes the route longer.
    - name: Visit the remaining hosts
      ansible.builtin.include_tasks: visit.yml
      loop: "{{ route }}"
      loop_control: {loop_var: host}

    - name: Check that the runbook is complete
      ansible.builtin.assert: {that: complete, quiet: true}
