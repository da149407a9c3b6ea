using System.Reflection;
using System.Text.RegularExpressions;
using ClusterPanel.Web.Api.Contracts;
using ClusterPanel.Web.Hubs;
using ClusterPanel.Web.Tests.Hosting;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.Extensions.DependencyInjection;
using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests;

public sealed partial class ArchitectureTests
{
    private const int MostLines = 400;
    private const int MostColumns = 140;
    private const int MostScriptLines = 10;

    private static readonly string[] Extensions = [".cs", ".razor", ".sh", ".css", ".js"];

    // The compiler and Entity Framework generate these.
    private static readonly string[] GeneratedFolders = ["bin", "obj", "Migrations"];

    // A folder may use those before it, and none after it.
    private static readonly Dictionary<string, string[]> Layers = new()
    {
        ["Core"] =
        [
            "Access",
            "Networking",
            "Kubernetes",
            "Packages",
            "Hosts",
            "Builds",
            "Clusters",
            "Pki",
            "Runtime",
            "Etcd",
            "Kubeadm",
            "LoadBalancing",
            "PodNetworks",
            "Engine",
            "Upgrades",
            "Programs",
            "Steps",
            "Plans",
            "Compatibility",
            "Preflight",
            "Monitoring",
            "Changes",
        ],
        ["Infrastructure"] = ["Secrets", "Packages", "Builds", "Persistence", "Identity", "Auditing", "Deployments", "Ssh", "Clusters"],
        ["Web"] = ["Accounts", "Feeds", "Api", "Endpoints", "Hubs", "Components", "Hosting", "Commands"],
        ["Builder"] = ["Sources", "Parts", "Archives"],
    };

    private static readonly string[] Anonymous = ["/login", "/login/code", "/setup"];

    // They look like sentences, but hosts print or run them.
    private static readonly string[] HostTexts =
    [
        // Errors of programs, which the panel recognizes.
        "No space left on device",
        "Reload daemon failed",
        "Connection reset by peer",
        // A name in the list of a host's firewalls.
        "firewalld at boot",
        // The end of an awk program, whose parts must stay on one line.
        "END { for (i = 1; i <= NR; i++) if (!(i in ours)) print line[i] }",
        // The beginning of a command, which several scripts complete.
        "get configmap kubeadm-config -o",
    ];

    [Fact]
    public void Core_References_NoDatabaseNoWebNoSsh()
    {
        var forbidden = typeof(Core.Clusters.Cluster)
            .Assembly.GetReferencedAssemblies()
            .Select(a => a.Name!)
            .Where(n =>
                n.StartsWith("Microsoft.EntityFrameworkCore", StringComparison.Ordinal)
                || n.StartsWith("Microsoft.AspNetCore", StringComparison.Ordinal)
                || n.StartsWith("Renci", StringComparison.Ordinal)
                || n.StartsWith("MudBlazor", StringComparison.Ordinal)
                || n.StartsWith("ClusterPanel", StringComparison.Ordinal)
            );

        Assert.Empty(forbidden);
    }

    [Theory]
    [InlineData("Builder")]
    [InlineData("Core")]
    [InlineData("Infrastructure")]
    [InlineData("Web")]
    public void Project_EachFolder_UsesOnlyThoseBelow(string project)
    {
        var (assembly, layers) = (Assembly.Load($"ClusterPanel.{project}"), Layers[project]);
        var wrong = new List<string>();
        foreach (var file in Sources(project).Where(f => Path.GetExtension(f) != ".js"))
        {
            var path = Path.GetRelativePath(Path.Combine(Root(), "src", project), file);
            // Files next to the folders connect them, or are for all of them.
            if (path.Split(Path.DirectorySeparatorChar) is not [var folder, _, ..])
            {
                continue;
            }

            Assert.Contains(folder, layers);
            var above = layers[(Array.IndexOf(layers, folder) + 1)..];
            wrong.AddRange(
                NamePattern()
                    .Matches(File.ReadAllText(file))
                    .Where(m => above.Contains(m.Groups["folder"].Value) && IsOf(assembly, project, m))
                    .Select(m => $"{path}: {m.Value}")
            );
        }

        Assert.Empty(wrong);
    }

    [Fact]
    public void Core_Sentences_AreInMessages()
    {
        var elsewhere = Sources("Core")
            .Where(f => !f.EndsWith("Messages.cs", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .SelectMany(Sentences)
            .ToList();

        Assert.True(elsewhere.Count == 0, $"Sentences belong in the *Messages.cs of their folder:\n{string.Join('\n', elsewhere)}");
    }

    [Fact]
    public void Web_OnlyProgram_NamesInfrastructure()
    {
        var naming = Sources("Web")
            .Where(f => File.ReadAllText(f).Contains("ClusterPanel.Infrastructure", StringComparison.Ordinal))
            .Select(Path.GetFileName);

        Assert.Equal(["Program.cs"], naming);
    }

    [Fact]
    public async Task Api_Contracts_HoldNoCoreType()
    {
        var reached = await ContractTypesAsync();

        Assert.Contains(typeof(CredentialKind), reached);
        Assert.Contains(typeof(StepFailure), reached);
        // Databases contain the names of this one, so they never change.
        Assert.True(reached.Remove(typeof(Core.Engine.DeploymentKind)));
        Assert.Empty(reached.Where(t => t.Assembly == typeof(Core.Clusters.Cluster).Assembly).Select(t => t.FullName));
    }

    // The OpenAPI document names a schema after its type, without namespace or outer type. Of two types with one name, it describes one.
    [Fact]
    public async Task Api_Contracts_HaveUniqueNames()
    {
        var sharing = (await ContractTypesAsync())
            .Where(t => t.Assembly == typeof(CredentialKind).Assembly)
            .Select(t => t.IsGenericType ? t.GetGenericTypeDefinition() : t)
            .Distinct()
            .GroupBy(t => t.Name)
            .Where(g => g.Count() > 1)
            .Select(g => string.Join(", ", g));

        Assert.Empty(sharing);
    }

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
    public void Source_EveryFile_IsShortEnoughToRead()
    {
        var root = Root();
        var files = Directory
            .EnumerateFiles(Path.Combine(root, "src"), "*", SearchOption.AllDirectories)
            .Select(f => Path.GetRelativePath(root, f))
            .Where(f => Extensions.Contains(Path.GetExtension(f)))
            .Where(f => !f.Split(Path.DirectorySeparatorChar).Intersect(GeneratedFolders).Any())
            .Order(StringComparer.Ordinal)
            .ToList();
        Assert.NotEmpty(files);

        var tooLong = files.SelectMany(f => TooLong(f, File.ReadAllLines(Path.Combine(root, f)))).ToList();

        Assert.True(
            tooLong.Count == 0,
            $"Files have at most {MostLines} lines, and lines at most {MostColumns} columns:\n{string.Join('\n', tooLong)}"
        );
    }

    [Fact]
    public void Scripts_OverTenLines_AreFilesOfTheirOwn()
    {
        var inCode = Layers
            .Keys.SelectMany(Sources)
            .SelectMany(f => RawStringPattern().Matches(File.ReadAllText(f)).Select(m => (File: f, Text: m.Value)))
            // The lines with the quotes do not count.
            .Where(s => s.Text.Count(c => c == '\n') - 1 > MostScriptLines && !OtherTextPattern().IsMatch(s.Text))
            .Select(s => $"{Path.GetRelativePath(Root(), s.File)}: {s.Text.Split('\n')[1].Trim()}")
            .ToList();

        Assert.True(inCode.Count == 0, $"Put these scripts into .sh files (ShellScript):\n{string.Join('\n', inCode)}");
    }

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

    // A name in a using directive is complete. Another name may only look like a type with its namespace.
    private static bool IsOf(Assembly assembly, string project, Match name) =>
        (!name.Groups["project"].Success || name.Groups["project"].Value == project)
        && (name.Groups["root"].Success || HasType(assembly, $"ClusterPanel.{project}.{name.Groups["folder"]}{name.Groups["rest"]}"));

    // True for a type, and for a member of one.
    private static bool HasType(Assembly assembly, string name) =>
        assembly.GetType(name) is not null || (name.LastIndexOf('.') is > 0 and var end && HasType(assembly, name[..end]));

    private static async Task<HashSet<Type>> ContractTypesAsync()
    {
        await using var host = new PanelHost();
        // The descriptions from which the OpenAPI document is generated. Services are not among the parameters.
        var routes = host
            .Services.GetRequiredService<IApiDescriptionGroupCollectionProvider>()
            .ApiDescriptionGroups.Items.SelectMany(g => g.Items)
            .Where(r => r.RelativePath?.StartsWith("api/", StringComparison.Ordinal) == true)
            .ToList();

        return Reachable([
            .. routes.SelectMany(r => r.ParameterDescriptions).Select(p => p.Type),
            .. routes.SelectMany(r => r.SupportedResponseTypes).Select(t => t.Type).OfType<Type>(),
            typeof(DeploymentNews),
        ]);
    }

    // These types, and all types that their JSON contains.
    private static HashSet<Type> Reachable(IEnumerable<Type> types)
    {
        var reached = new HashSet<Type>();
        var open = new Stack<Type>(types);
        while (open.TryPop(out var type))
        {
            if (!reached.Add(type))
            {
                continue;
            }

            IEnumerable<Type> parts = type.IsArray ? [type.GetElementType()!] : type.GetGenericArguments();
            if (type.Namespace?.StartsWith("ClusterPanel.", StringComparison.Ordinal) == true)
            {
                parts = parts.Concat(type.GetProperties(BindingFlags.Public | BindingFlags.Instance).Select(p => p.PropertyType));
            }

            foreach (var part in parts)
            {
                open.Push(part);
            }
        }

        return reached;
    }

    // Three words in a string make a sentence. Raw strings contain scripts.
    private static IEnumerable<string> Sentences(string file)
    {
        var text = RawStringPattern().Replace(File.ReadAllText(file), m => new string('\n', m.Value.Count(c => c == '\n')));
        foreach (var (number, line) in text.Split('\n').Index())
        {
            if (line.TrimStart().StartsWith("//", StringComparison.Ordinal) || TitlePattern().IsMatch(line))
            {
                continue;
            }

            foreach (var literal in StringPattern().Matches(line).Select(m => m.Value).Where(s => SentencePattern().IsMatch(s)))
            {
                if (!HostTexts.Any(t => literal.Contains(t, StringComparison.Ordinal)))
                {
                    yield return $"{Path.GetRelativePath(Root(), file)}:{number + 1}: {literal}";
                }
            }
        }
    }

    private static IEnumerable<string> TooLong(string file, string[] lines)
    {
        if (lines.Length > MostLines)
        {
            yield return $"{file}: {lines.Length} lines";
        }

        foreach (var (number, line) in lines.Index().Where(l => l.Item.Length > MostColumns))
        {
            yield return $"{file}:{number + 1}: {line.Length} columns";
        }
    }

    [GeneratedRegex(
        @"(?<![\w.])(?<root>ClusterPanel\.)?(?:(?<project>Builder|Core|Infrastructure|Web)\.)?(?<folder>[A-Z]\w+)(?<rest>(?:\.[A-Z]\w+)*)",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex NamePattern();

    [GeneratedRegex("""(?:src|href)\s*=\s*["']?(?:https?:)?//|@import|url\(\s*["']?(?:https?:)?//""", RegexOptions.CultureInvariant)]
    private static partial Regex ElsewherePattern();

    [GeneratedRegex("""\$*"{3}[\s\S]*?"{3}""", RegexOptions.CultureInvariant)]
    private static partial Regex RawStringPattern();

    // The beginnings of systemd units, YAML and tables (also of fields).
    [GeneratedRegex("""^\$*"{3}\s+(?:\[Unit\]|apiVersion:|[0-9]+ |panel )""", RegexOptions.CultureInvariant)]
    private static partial Regex OtherTextPattern();

    [GeneratedRegex(@"Title\b", RegexOptions.CultureInvariant)]
    private static partial Regex TitlePattern();

    [GeneratedRegex(@"\$?""(?:[^""\\]|\\.)*""", RegexOptions.CultureInvariant)]
    private static partial Regex StringPattern();

    [GeneratedRegex("""(?:^|[ "(])[A-Za-z][a-z']*,? [a-z']+,? [a-z']{2,}\b""", RegexOptions.CultureInvariant)]
    private static partial Regex SentencePattern();
}
