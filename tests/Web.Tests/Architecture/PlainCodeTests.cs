using System.Text.RegularExpressions;
using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests.Architecture;

public sealed partial class PlainCodeTests
{
    [Theory]
    [InlineData("Core/Changes")]
    [InlineData("Core/Plans")]
    public void Planners_EveryStatement_SetsOneVariable(string folder)
    {
        var files = Sources(folder).Order(StringComparer.Ordinal).ToList();
        Assert.NotEmpty(files);

        var found =
            from file in files
            from match in TupleAssignment().Matches(File.ReadAllText(file))
            select $"{Path.GetRelativePath(Root(), file)}: {match.Value.Trim()}";

        Assert.True(!found.Any(), $"Give each variable a statement of its own:\n{string.Join('\n', found)}");
    }

    [Theory]
    [InlineData("var (a, b) = (x, y);", true)]
    [InlineData("(_a, b.C) = (F(x, y), z);", true)]
    [InlineData("var (a, b) = (\n    await F(x),\n    y\n);", true)]
    [InlineData("var (a, b) = F(x, y);", false)]
    [InlineData("var (a, b) = (await F(x, y))[0];", false)]
    [InlineData("var (a, b) = (await F([x, y]));", false)]
    [InlineData("(a, b) == (x, y);", false)]
    public void TupleAssignment_Statement_MatchesOnlyTupleLiterals(string statement, bool matches) =>
        Assert.Equal(matches, TupleAssignment().IsMatch(statement));

    // The right side is a tuple literal if it has a comma outside of nested parentheses, and ends the statement.
    [GeneratedRegex(
        @"^ *(?:var )?\([\w., ]+\) =\s+\((?>[^(),]+|(?<depth>\()|(?<-depth>\))|(?(depth),|(?<comma>,)))*(?(depth)(?!))(?(comma)|(?!))\);",
        RegexOptions.Multiline | RegexOptions.CultureInvariant
    )]
    private static partial Regex TupleAssignment();
}
