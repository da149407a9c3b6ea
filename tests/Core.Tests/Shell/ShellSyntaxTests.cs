using System.Text;

namespace ClusterPanel.Core.Tests.Shell;

public sealed class ShellSyntaxTests : IDisposable
{
    // Only the host has the load balancer's configuration, so shellcheck cannot follow it (SC1090, SC1091). It sets MODE (SC2153).
    private const string Excluded = "SC1090,SC1091,SC2153";

    // The shells check one file at a time, and shellcheck any number.
    private static readonly Dictionary<string, string[]> Commands = new()
    {
        ["dash"] = ["-n", "1", "dash", "-n"],
        ["busybox"] = ["-n", "1", "busybox", "sh", "-n"],
        ["shellcheck"] = ["shellcheck", "-s", "sh", "-f", "gcc", "-e", Excluded],
    };

    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("dash")]
    [InlineData("busybox")]
    [InlineData("shellcheck")]
    public async Task Texts_OfAllCommands_AreValid(string program)
    {
        // Many hosts get the same texts.
        var problems = await CheckAsync(program, ShellTexts.All.DistinctBy(t => t.Value));

        Assert.True(problems.Length == 0, problems);
    }

    [Theory]
    [InlineData("dash", "if true; then\n")]
    [InlineData("busybox", "if true; then\n")]
    [InlineData("shellcheck", "rm -rf $unset/*\n")]
    public async Task Texts_OneIsInvalid_IsNamed(string program, string text)
    {
        var problems = await CheckAsync(program, [new("right", "true\n"), new("step.wrong.h1/command", text)]);

        Assert.Contains("/step.wrong.h1/command", problems, StringComparison.Ordinal);
        Assert.DoesNotContain("/right", problems, StringComparison.Ordinal);
    }

    // Returns what the program prints about invalid texts, with their names, because it reads them as files. xargs starts it, because a
    // start from here takes longer than the check of a text.
    private async Task<string> CheckAsync(string program, IEnumerable<KeyValuePair<string, string>> texts)
    {
        Tool.Require(program);
        var problems = "";
        foreach (var some in texts.Chunk(50))
        {
            var files = string.Join('\0', some.Select(t => _folder.Write(t.Key, t.Value)));
            var result = await Tool.RunAsync("xargs", ["-0", .. Commands[program]], Encoding.UTF8.GetBytes(files));
            problems += result is { ExitCode: 0, Error: "" } ? "" : $"{result.Output}{result.Error}exit code {result.ExitCode}\n";
        }

        return problems;
    }
}
