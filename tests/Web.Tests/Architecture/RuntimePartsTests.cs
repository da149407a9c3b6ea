using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Xml.Linq;

namespace ClusterPanel.Web.Tests.Architecture;

/// <summary>The packages lack parts of .NET. Code that needs one would work in development, and fail only when it is installed.</summary>
public sealed class RuntimePartsTests
{
    [Fact]
    public void Panel_WithAllItsLibraries_UsesNoPartThatPackagesLack()
    {
        var lacking = XDocument
            .Load(Path.Combine(SourceTree.Root(), "build", "UnusedRuntimeParts.targets"))
            .Descendants("UnusedName")
            .SelectMany(e => e.Attribute("Include")!.Value.Split(';'));
        var users = new Dictionary<string, string>();
        var open = new Queue<Assembly>([typeof(Program).Assembly]);

        while (open.TryDequeue(out var user))
        {
            UsedBy(user).Where(used => users.TryAdd(used.GetName().Name!, user.GetName().Name!)).ToList().ForEach(open.Enqueue);
        }

        Assert.Contains("System.Private.Xml", users.Keys);
        Assert.Empty(lacking.Where(users.ContainsKey).Select(part => (part, users[part])));
    }

    // By types, because a facade such as netstandard.dll references all of .NET.
    private static HashSet<Assembly> UsedBy(Assembly assembly)
    {
        using var file = new PEReader(File.OpenRead(assembly.Location));
        HashSet<Assembly> used = [];
        foreach (var type in file.GetMetadataReader().TypeReferences)
        {
            try
            {
                used.Add(assembly.ManifestModule.ResolveType(MetadataTokens.GetToken(type)).Assembly);
            }
            catch (Exception e) when (e is FileNotFoundException or TypeLoadException)
            {
                // A complete .NET lacks it too, such as a type for Windows.
            }
        }

        return used;
    }
}
