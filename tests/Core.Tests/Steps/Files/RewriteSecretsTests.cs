using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class RewriteSecretsTests
{
    [Theory]
    [InlineData("echo shop a", "grep -q 'namespace: \"shop\"'", 0)]
    [InlineData(":", "exit 1", 0)]
    [InlineData("exit 1", ":", 1)]
    [InlineData("echo shop a", "echo 'Error from server (NotFound): a' >&2; exit 1", 0)]
    [InlineData("echo shop a", "echo 'Error from server (Forbidden): a' >&2; exit 1", 1)]
    [InlineData("echo shop a", "exit 137", 1)]
    public async Task Script_AnswersOfKubectl_FailsUnlessEverySecretIsStoredOrGone(string get, string patch, int exitCode)
    {
        using var box = new Sandbox();
        box.Folder.Program("kubectl", $"case $* in *' get '*) {get} ;; *) {patch} ;; esac\n");

        Assert.Equal(exitCode, (await box.RunPlannedAsync("rewrite-secrets", "h1", "rewrite")).ExitCode);
    }
}
