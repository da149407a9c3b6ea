using System.Net;
using System.Text;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Extensions.Tables;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace ClusterPanel.Web.Endpoints;

/// <summary><c>GET /manual/docs/etcd.md</c>: the documents that are built into the program, because many panels have no internet.</summary>
internal static class Manual
{
    public const string Root = "/manual/docs/";

    public static void MapManual(this IEndpointRouteBuilder endpoints) => endpoints.MapGet("/manual/{**file}", Serve);

    private static IResult Serve(string? file, HttpRequest request) =>
        (Open($"/manual/{file}"), Path.GetExtension(file)) switch
        {
            (null, _) => file is null ? Results.Redirect($"{Root}README.md") : Results.NotFound(),
            (var content, ".md") => Results.Text(
                Page(content, new Uri($"http://panel/manual/{file}"), request),
                "text/html",
                Encoding.UTF8
            ),
            (var content, ".png") => Results.Stream(content, "image/png"),
            (var content, ".svg") => Results.Stream(content, "image/svg+xml"),
            var (content, _) => Results.Stream(content, "text/plain; charset=utf-8"),
        };

    private static Stream? Open(string path) => typeof(Manual).Assembly.GetManifestResourceStream(path);

    private static string Page(Stream content, Uri address, HttpRequest request)
    {
        using var reader = new StreamReader(content);
        var text = reader.ReadToEnd();
        var language = address.AbsolutePath.EndsWith(".zh-CN.md", StringComparison.Ordinal) ? "zh-Hans" : "en";
        return $"""
            <!DOCTYPE html>
            <html lang="{language}" data-theme="{ThemeChoice.Read(request)}">
            <head>
              <meta name="viewport" content="width=device-width, initial-scale=1.0">
              <title>{WebUtility.HtmlEncode(text.Split('\n', 2)[0].TrimStart('#', ' '))} · ClusterPanel</title>
              <script src="/theme.js"></script>
              <link rel="stylesheet" href="/theme.css">
              <link rel="stylesheet" href="/manual.css">
              <link rel="icon" type="image/svg+xml" href="/favicon.svg">
            </head>
            <body>
              <nav><a href="/">ClusterPanel</a> / <a href="{Root}README.md">{T("Manual")}</a></nav>
              <main>{Html(text, address)}</main>
            </body>
            </html>
            """;
    }

    private static string Html(string text, Uri address)
    {
        var pipeline = new MarkdownPipelineBuilder().UsePipeTables().UseAutoIdentifiers(AutoIdentifierOptions.GitHub).DisableHtml().Build();
        var document = Markdown.Parse(text, pipeline);

        // The panel does not have its source code, so links to that become text.
        foreach (var link in document.Descendants<LinkInline>().ToList())
        {
            var target = new Uri(address, link.Url);
            if (target.Host == address.Host && typeof(Manual).Assembly.GetManifestResourceInfo(target.AbsolutePath) is null)
            {
                link.ReplaceBy(new LiteralInline(""));
            }
        }

        // Tables and code blocks scroll on narrow screens, also by keyboard.
        foreach (var block in document.Descendants().Where(b => b is Table or CodeBlock))
        {
            block.GetAttributes().AddProperty("tabindex", "0");
        }

        return document.ToHtml(pipeline);
    }
}
