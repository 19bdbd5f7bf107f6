# Runs the quick tests each week, and so with each new Go. The schedule needs a file of its own. GitHub disables
# a workflow with a schedule after 60 days without activity, and its other triggers then stop too.
name: Weekly

on:
  schedule:
    - cron: "17 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml
