using ClusterPanel.Core.Access;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Builds;

/// <summary>Lets the panel build offline packages.</summary>
public sealed class BuildService(
    IAccess access,
    IBuilds builds,
    IHostStore hosts,
    IPackageStore packages,
    IAuditStore audit,
    TimeProvider time
)
{
    /// <summary>The action of a build in the audit log.</summary>
    public const string Action = "package.build";

    /// <summary>All builds, oldest first.</summary>
    public async Task<IReadOnlyList<Build>> ListAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return builds.List();
    }

    /// <summary>The build with this ID.</summary>
    /// <exception cref="KeyNotFoundException">It does not exist.</exception>
    public async Task<Build> GetAsync(Guid id, CancellationToken cancellationToken) =>
        (await ListAsync(cancellationToken)).FirstOrDefault(b => b.Id == id) ?? throw new NotFoundException(BuildMessages.BuildMissing);

    /// <summary>The architecture of most hosts.</summary>
    public async Task<string> UsualArchitectureAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var counts = (await hosts.ListAsync(cancellationToken)).ToLookup(h => h.Facts?.Architecture);
        return counts["arm64"].Count() > counts["amd64"].Count() ? "arm64" : "amd64";
    }

    /// <summary>Queues a build.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">The disk is full, or too many builds wait.</exception>
    public async Task<Build> StartAsync(BuildOrder order, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var architecture = order.Architecture;
        if (order.BasedOn is { } id)
        {
            var basis = await packages.FindAsync(id, cancellationToken);
            architecture ??= basis?.Manifest.Architecture;
            if (basis is not { Obstacle: null } || basis.Manifest.Architecture != architecture)
            {
                throw new InvalidInputException("basedOn", basis?.Obstacle ?? BuildMessages.BasisUnsuitable);
            }
        }

        order = order with
        {
            Version = order.Version.Trim(),
            Architecture = architecture ?? await UsualArchitectureAsync(cancellationToken),
        };
        var build = builds.Add(
            new(Guid.NewGuid(), order.Version, order.Architecture, actor, time.GetUtcNow()) { BasedOn = order.BasedOn },
            order
        );
        await audit.AddAsync(actor.Asked(Action, build.Title), CancellationToken.None);
        return build;
    }

    /// <summary>Queues a failed build again. It uses the sources as they are then.</summary>
    /// <exception cref="KeyNotFoundException">The build does not exist.</exception>
    /// <exception cref="ConflictException">The disk is full.</exception>
    public async Task RetryAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (await GetAsync(id, cancellationToken) is { Status: BuildStatus.Failed } build)
        {
            await audit.AddAsync(actor.Asked(Action, build.Title), cancellationToken);
            builds.Retry(build with { By = actor });
        }
    }

    /// <summary>Cancels a build, or removes an ended one from the list.</summary>
    public async Task DeleteAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (builds.List().FirstOrDefault(b => b.Id == id) is { } build)
        {
            builds.Delete(id);
            await audit.AddAsync(actor.Did("package.remove-build", build.Title), CancellationToken.None);
        }
    }
}
