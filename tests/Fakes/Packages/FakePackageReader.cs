using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Reads every path as the test's package, except paths that contain "missing".</summary>
public sealed class FakePackageReader(Func<OfflinePackage> sample) : IPackageReader
{
    public List<string> Read { get; } = [];

    public Task<OfflinePackage> ReadAsync(string path, CancellationToken cancellationToken)
    {
        Read.Add(path);
        return path.Contains("missing", StringComparison.Ordinal)
            ? throw new InvalidInputException("path", $"The file {path} does not exist on the panel's server.")
            : Task.FromResult(sample());
    }
}
