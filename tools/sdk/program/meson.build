# In a directory of its own, because the Bash completion beside the manual pages is also called `orrery`.
installed_program = executable('orrery', main_source, link_whole: installed_libs, dependencies: common_dep, install: true)
