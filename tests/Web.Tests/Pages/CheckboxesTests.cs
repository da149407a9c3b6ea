using System.Text.RegularExpressions;

namespace ClusterPanel.Web.Tests.Pages;

public sealed partial class CheckboxesTests
{
    // After a lost connection, fields.js may send a change again, which would toggle back.
    [Fact]
    public void Handlers_OfAllPages_ReadTheValue() =>
        Assert.DoesNotContain(SourceTree.Sources("Web"), f => HandlerWithoutValue().IsMatch(File.ReadAllText(f)));

    [GeneratedRegex("""type="checkbox"[^<]*@onchange="\(\)""")]
    private static partial Regex HandlerWithoutValue();
}
