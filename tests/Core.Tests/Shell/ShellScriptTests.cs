using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Shell;

public sealed class ShellScriptTests
{
    public static TheoryData<string> Scripts => [.. ScriptFile.Paths().Select(f => Path.GetRelativePath(ScriptFile.Folder, f))];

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
        var file = ScriptFile.Read(Path.Combine(ScriptFile.Folder, script));

        Assert.Contains(GoldenTexts.Scripts, file.IsIn);
    }

    private static string Example(params (string Name, object Value)[] arguments) =>
        ShellScript.Text(typeof(ShellScriptTests).Assembly, "example", arguments);
}
