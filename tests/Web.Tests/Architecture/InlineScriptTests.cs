using System.Text.RegularExpressions;
using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests.Architecture;

public sealed partial class InlineScriptTests
{
    // These build the command line that starts a script. Any login shell must parse it, so it is no POSIX script.
    private static readonly string[] CommandLines = ["RootShell.cs", "InputGate.cs"];

    [Fact]
    public void Scripts_MoreThanOneCall_AreFilesOfTheirOwn()
    {
        var inCode = Sources("Core")
            .Concat(Sources("Infrastructure"))
            .Where(f => !CommandLines.Contains(Path.GetFileName(f)))
            .SelectMany(f => ScriptsIn(File.ReadAllText(f)).Select(s => $"{Path.GetRelativePath(Root(), f)}: {s}"))
            .ToList();

        Assert.True(inCode.Count == 0, $"Put these scripts into .sh files (ShellScript):\n{string.Join('\n', inCode)}");
    }

    [Theory]
    [InlineData("""Run("cat /etc/machine-id || :");""", true)]
    [InlineData("""Run($"{List} " + "| sort");""", true)]
    [InlineData("""Run("echo $(uname)");""", true)]
    [InlineData("""Run("if true; then :; fi");""", true)]
    [InlineData("""Run("mkdir /a\nsystemctl restart b");""", true)]
    [InlineData("Run(\"\"\"\n  mkdir /a\n  systemctl restart b\n  \"\"\");", true)]
    [InlineData("""Run(a == "x" || b ? "systemctl restart kubelet" : "awk 'a && b'"); // "a | b" """, false)]
    public void ScriptsIn_Code_FindsAllButSingleCalls(string code, bool isFound) => Assert.Equal(isFound, ScriptsIn(code).Any());

    [Fact]
    public void Scripts_SearchPath_IsInOneFile()
    {
        var setting = Directory
            .EnumerateFiles(Path.Combine(Root(), "src"), "*", SearchOption.AllDirectories)
            .Where(f => Path.GetExtension(f) is ".cs" or ".sh")
            .Where(f => File.ReadAllText(f).Contains("PATH=/usr/", StringComparison.Ordinal))
            .Select(Path.GetFileName);

        Assert.Equal(["environment.sh"], setting);
    }

    private static IEnumerable<string> ScriptsIn(string code) =>
        Literal()
            .Matches(Concatenation().Replace(code, ""))
            .Select(m => m.Groups["text"].Value.Trim())
            .Where(text => !OtherText().IsMatch(text) && Shell().IsMatch(Quoted().Replace(text, "")));

    [GeneratedRegex("""(?<!")"\s*\+ \$?"(?!")""")]
    private static partial Regex Concatenation();

    // Comments, characters and verbatim strings match only so that their quotes begin no text.
    [GeneratedRegex("""//.*|'(\\.|[^\\'])'|@"(""|[^"])*"|"{3}(?<text>[\s\S]*?)"{3}|("(?<text>(\\.|[^\\"\n])*)")""")]
    private static partial Regex Literal();

    [GeneratedRegex("'[^']*'")]
    private static partial Regex Quoted();

    // An operator, a substitution, a keyword after a semicolon, or a call on the line after another one.
    [GeneratedRegex(@"\s(&&|\|\|?)\s|\$\(\w|; (then|do|exit|echo)\b|\besac\b|\w .*(\n|\\n)\s*[a-z]+ ")]
    private static partial Regex Shell();

    // The beginnings of systemd units, regular expressions and tables of fields.
    [GeneratedRegex(@"\A(\[Unit\]|\^|panel )")]
    private static partial Regex OtherText();
}
