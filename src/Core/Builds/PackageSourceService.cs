using ClusterPanel.Core.Access;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Builds;

/// <summary>The sources of builds. Only Administrators change them, because hosts run what they deliver as root.</summary>
public sealed class PackageSourceService(
    IAccess access,
    IPackageSourceStore store,
    ISourceProbe probe,
    IAuditStore audit,
    TimeProvider time
)
{
    /// <summary>The sources without their passwords.</summary>
    public async Task<PackageSources> ReadAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var sources = await store.ReadAsync(cancellationToken);
        return sources with { Credentials = [.. sources.Credentials.Select(c => c with { Password = null })] };
    }

    /// <summary>Replaces the sources. A build that runs keeps the previous ones.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    public async Task SaveAsync(PackageSources sources, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var stored = await store.ReadAsync(cancellationToken);
        await store.SaveAsync(
            Complete(sources, stored),
            actor.Did("package.sources", BuildMessages.AuditedSources, BuildMessages.Sources(stored), BuildMessages.Sources(sources)),
            cancellationToken
        );
    }

    /// <summary>Tests sources without storing them.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    public async Task<IReadOnlyList<SourceTest>> TestAsync(PackageSources sources, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        sources = Complete(sources, await store.ReadAsync(cancellationToken));
        await audit.AddAsync(
            actor.Did("package.test-sources", BuildMessages.AuditedSources, null, BuildMessages.Sources(sources)),
            cancellationToken
        );
        return await probe.TestAsync(sources, cancellationToken);
    }

    /// <summary>Asks the sources for the newest patches of all parts, and stores them for <see cref="LookedUpAsync"/>.</summary>
    /// <returns>The newest patch of each minor version that Kubernetes supports.</returns>
    /// <exception cref="ConflictException">They do not say.</exception>
    public async Task<IReadOnlyList<KubernetesVersion>> LookUpAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var sources = await store.ReadAsync(cancellationToken);
        var versions = await probe.VersionsAsync(sources, cancellationToken);
        var parts = await probe.PatchesAsync(sources, cancellationToken);
        var kubernetes = versions.Select(v => new SeenVersion(SeenVersion.Kubernetes, new(v.Major, v.Minor, v.Patch), time.GetUtcNow()));

        // A line that this source cannot list keeps what an earlier look-up has found.
        var all = parts.Concat(kubernetes).Concat(await store.ReadLookedUpAsync(cancellationToken));
        await store.SaveLookedUpAsync([.. all.DistinctBy(seen => (seen.Part, seen.Version.ToString(2)))], cancellationToken);
        return versions;
    }

    /// <summary>What look-ups have found. It contacts nobody.</summary>
    public async Task<IReadOnlyList<SeenVersion>> LookedUpAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        return await store.ReadLookedUpAsync(cancellationToken);
    }

    private PackageSources Complete(PackageSources sources, PackageSources stored)
    {
        probe.Validate(sources);

        // Another proxy, other CAs or a new mirror without TLS would let somebody read a stored password on its way.
        var isSameWay =
            sources.Proxy == stored.Proxy
            && sources.Authorities == stored.Authorities
            && !sources.Mirrors.Except(stored.Mirrors).Any(m => m.Contains("http:", StringComparison.OrdinalIgnoreCase));
        return sources with { Credentials = [.. sources.Credentials.Select(c => string.IsNullOrEmpty(c.Password) ? Stored(c) : c)] };

        SourceCredential Stored(SourceCredential credential) =>
            stored.Credentials.FirstOrDefault(s => s.Server == credential.Server && s.User == credential.User) switch
            {
                null => throw new InvalidInputException("credentials", BuildMessages.PasswordMissing(credential)),
                var found when isSameWay => found,
                _ => throw new InvalidInputException("credentials", BuildMessages.PasswordNeededAgain(credential)),
            };
    }
}
