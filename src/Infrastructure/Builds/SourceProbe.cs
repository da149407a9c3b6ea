using ClusterPanel.Builder;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Builds;

/// <inheritdoc/>
internal sealed class SourceProbe(IOptions<PanelOptions> options, TimeProvider time) : ISourceProbe
{
    public void Validate(PackageSources sources) => new SourceConnection(sources, options.Value).Dispose();

    public Task<IReadOnlyList<SourceTest>> TestAsync(PackageSources sources, CancellationToken cancellationToken) =>
        AskAsync(sources, samples => samples.TestAsync(cancellationToken));

    public async Task<IReadOnlyList<KubernetesVersion>> VersionsAsync(PackageSources sources, CancellationToken cancellationToken)
    {
        try
        {
            return await AskAsync(sources, samples => samples.VersionsAsync(cancellationToken));
        }
        catch (Exception e) when (e is SourceException or InvalidInputException)
        {
            throw new ConflictException(BuildRunMessages.VersionsUnavailable(e.Reason), e);
        }
    }

    public Task<IReadOnlyList<SeenVersion>> PatchesAsync(PackageSources sources, CancellationToken cancellationToken) =>
        AskAsync(sources, samples => samples.PatchesAsync(cancellationToken));

    private async Task<T> AskAsync<T>(PackageSources sources, Func<SourceSamples, Task<T>> ask)
    {
        using var connection = new SourceConnection(sources, options.Value);
        return await ask(new(connection.Client, connection.Mirrors, connection.Logins, time));
    }
}
