using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Shell;

public sealed partial class ShellScriptTests
{
    public static TheoryData<string> Scripts =>
        [.. Directory.GetFiles(Source(), "*.sh", SearchOption.AllDirectories).Select(f => Path.GetRelativePath(Source(), f))];

    [Fact]
    public void Text_WithArguments_ContainsThemUnchanged()
    {
        var text = Example(("GREETING", "Hello"), ("NAME", "@COUNT@"), ("COUNT", 1000));

        Assert.Equal("greet() { echo \"Hello $1\"; }\ngreet @COUNT@\ngreet \"@COUNT@, 1000 times\"", text);
    }

    [Fact]
    public void Text_MissingArgument_NamesScriptAndArgument()
    {
        var e = Assert.Throws<ArgumentException>(() => Example(("GREETING", "Hello"), ("NAME", "you")));

        Assert.StartsWith("The script example.sh needs the argument COUNT.", e.Message);
    }

    [Fact]
    public void Text_UnknownArgument_NamesScriptAndArgument()
    {
        var e = Assert.Throws<ArgumentException>(() => Example(("GREETING", "Hello"), ("NAME", "you"), ("COUNT", 2), ("COLOUR", "blue")));

        Assert.StartsWith("The script example.sh has no argument COLOUR.", e.Message);
    }

    [Fact]
    public void Text_UnknownScript_NamesIt()
    {
        var e = Assert.Throws<ArgumentException>(() => ShellScript.Text(typeof(ShellScriptTests).Assembly, "nobody"));

        Assert.Equal("There is no script nobody.sh in ClusterPanel.Core.Tests.", e.Message);
    }

    // The code that uses a script writes the golden files, so they reveal a wrong argument there.
    [Theory]
    [MemberData(nameof(Scripts))]
    public void File_OfEachScript_IsInAGoldenFile(string script)
    {
        var parts = NotInTheText().Split(File.ReadAllText(Path.Combine(Source(), script)).TrimEnd('\n'));

        Assert.Contains(GoldenTexts.Scripts, text => Has(text, parts));
    }

    // All parts, one after the other.
    private static bool Has(string text, string[] parts)
    {
        var at = 0;
        foreach (var part in parts)
        {
            var found = text.IndexOf(part, at, StringComparison.Ordinal);
            if (found < 0)
            {
                return false;
            }

            at = found + part.Length;
        }

        return true;
    }

    private static string Example(params (string Name, object Value)[] arguments) =>
        ShellScript.Text(typeof(ShellScriptTests).Assembly, "example", arguments);

    private static string Source([CallerFilePath] string file = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(file)!, "../../../src"));

    // Arguments, other scripts, and comments for readers.
    [GeneratedRegex(@"@[A-Z][A-Z0-9_]*@|^\. [a-z0-9-]+\.sh$|^ *##.*\n", RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex NotInTheText();
}
