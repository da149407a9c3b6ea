using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components;
using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests.Architecture;

public sealed partial class PageSecurityTests
{
    private static readonly string[] Anonymous = ["/login", "/login/code", "/setup"];

    [Fact]
    public void Pages_AllButAFew_NeedASignedInUser()
    {
        var open = typeof(Components.App)
            .Assembly.GetTypes()
            .Where(t => t.GetCustomAttribute<AllowAnonymousAttribute>() is not null)
            .SelectMany(t => t.GetCustomAttributes<RouteAttribute>())
            .Select(r => r.Template)
            .Order(StringComparer.Ordinal);

        Assert.Equal(Anonymous, open);
    }

    [Fact]
    public void Pages_Interactive_AskForAuthorization()
    {
        var pages = typeof(Components.App)
            .Assembly.GetTypes()
            .Where(t =>
                t.GetCustomAttributes<RouteAttribute>().Any() && t.GetCustomAttribute<ExcludeFromInteractiveRoutingAttribute>() is null
            )
            .ToList();

        Assert.NotEmpty(pages);
        Assert.All(pages, p => Assert.NotEmpty(p.GetCustomAttributes<AuthorizeAttribute>()));
    }

    [Fact]
    public void Pages_Sources_LoadNothingFromElsewhere()
    {
        var wwwroot = Directory.EnumerateFiles(Path.Combine(Root(), "src", "Web", "wwwroot"));
        var loading = Sources("Web")
            .Concat(wwwroot)
            .Where(f => ElsewherePattern().IsMatch(File.ReadAllText(f).Replace("http://www.w3.org/2000/svg", "", StringComparison.Ordinal)))
            .Select(Path.GetFileName);

        Assert.Empty(loading);
    }

    [Fact]
    public void Pages_Sources_RenderNoMarkupFromStrings() =>
        Assert.Empty(
            Sources("Web").Where(f => File.ReadAllText(f).Contains("MarkupString", StringComparison.Ordinal)).Select(Path.GetFileName)
        );

    [GeneratedRegex("""(?:src|href)\s*=\s*["']?(?:https?:)?//|@import|url\(\s*["']?(?:https?:)?//""", RegexOptions.CultureInvariant)]
    private static partial Regex ElsewherePattern();
}
