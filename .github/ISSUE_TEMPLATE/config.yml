# "Report a problem" on the page fills in a blank issue, because an author's repository doesn't have our form.
blank_issues_enabled: true
