using System.Text;
using ClusterPanel.Infrastructure.Ssh;

namespace ClusterPanel.Infrastructure.Tests.Ssh;

/// <summary>Runs the command lines of the panel in the shells of this machine, without SSH.</summary>
public sealed class RootShellTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData("bash", "")]
    [InlineData("bash", "given")]
    [InlineData("dash", "")]
    [InlineData("dash", "given")]
    [InlineData("tcsh", "")]
    [InlineData("tcsh", "given")]
    [InlineData("fish", "")]
    [InlineData("fish", "given")]
    public void CommandLine_AnyLoginShell_RunsTheScriptWithItsInput(string shell, string input)
    {
        Assert.SkipUnless(File.Exists($"/usr/bin/{shell}"), $"needs {shell}");
        const string Script = "echo \"it's  $((40+2)) clusterpanel-end\"\ncat <<'EOF'\n\\n ümlaut\nEOF\ncat";

        var result = Run(shell, $"cat {_file} | {Line(input.Length > 0)}", [.. Sent(Script), .. Encoding.UTF8.GetBytes(input)]);

        Assert.Equal((0, $"{RootShell.Started}\nit's  42 clusterpanel-end\n\\n ümlaut\n{input}"), result);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void CommandLine_ScriptIsCut_RunsNothing(bool hasInput)
    {
        var sent = Encoding.UTF8.GetString(Sent("echo ran\necho not-clusterpanel-end\necho more"));
        int[] cuts = [sent.IndexOf("\necho more", StringComparison.Ordinal), sent.LastIndexOf(RootShell.End, StringComparison.Ordinal)];

        Assert.All(cuts, cut =>
            Assert.Equal((RootShell.Incomplete, ""), Run("sh", $"cat {_file} | {Line(hasInput)}", Encoding.UTF8.GetBytes(sent[..cut])))
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void CommandLine_ShellHasAnotherIfs_RunsNothing(bool hasInput)
    {
        var line = Line(hasInput).Replace("sh -c '", "sh -c 'IFS=:; ", StringComparison.Ordinal);

        // No pipe: the reader ends before it reads, and cat would sometimes report that.
        Assert.Equal((RootShell.Incomplete, ""), Run("sh", $"{line} < {_file}", Sent("echo one\necho two")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Announcing_CommandEndsEarly_ReadsTheRest(bool hasInput)
    {
        // More than a pipe holds.
        var rest = Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat("a line\n", 100_000)));

        var result = Run("sh", $"{{ cat {_file} && echo sent >&2; }} | {RootShell.Announcing(hasInput)}a b sh -c 'exit 3'", rest);

        Assert.Equal((3, "ab\nsent\n"), result);
    }

    private static string Line(bool hasInput) => RootShell.CommandLine(RootAccess.Login, hasPassword: false, hasInput, length: 100_000);

    private static byte[] Sent(string script) => RootShell.Preamble(RootAccess.Login, null, script);

    private (int Code, string Output) Run(string shell, string commandLine, byte[] input)
    {
        File.WriteAllBytes(_file, input);
        return Command.Try(shell, "-c", commandLine);
    }
}
