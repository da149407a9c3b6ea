using ClusterPanel.Core.Packages;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Two packages in every path that ends with a slash, one of which is missing. Records deletions.</summary>
public sealed class FakePackageFolders : IPackageFolders
{
    public List<string> Deleted { get; } = [];

    public IReadOnlyList<string> FindAt(string path) => path.EndsWith('/') ? [path + "kube1.20.2.tar.gz", path + "missing.tar.gz"] : [path];

    public bool DeleteOwn(string path)
    {
        Deleted.Add(path);
        return true;
    }
}
