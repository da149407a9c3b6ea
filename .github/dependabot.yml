version: 2
updates:
  - package-ecosystem: nuget
    directory: /
    schedule:
      interval: weekly
    groups:
      nuget:
        patterns: ["*"]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/test]
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
