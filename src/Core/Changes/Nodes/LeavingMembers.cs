using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Checks members that will leave a cluster.</summary>
internal sealed class LeavingMembers(HostsHealthService health)
{
    /// <summary>The selected members. Adds an error for each that cannot leave in this role.</summary>
    public static List<ClusterMember> Choose(ClusterSpec spec, IEnumerable<Guid> ids, NodeRole role, string field, List<FieldError> errors)
    {
        var leaving = new List<ClusterMember>();
        foreach (var id in ids.Distinct())
        {
            if (spec.Members.FirstOrDefault(m => m.HostId == id) is not { } member)
            {
                errors.Add(new(field, ChangesMessages.ChosenHostNotMember));
            }
            else if (member.Role != role)
            {
                errors.Add(new(field, ChangesMessages.RoleDiffers(member, role)));
            }
            else
            {
                leaving.Add(member);
            }
        }

        return leaving;
    }

    /// <summary>
    /// The cluster without these members. Those that are powered off are added to the list of hosts that were not cleaned.
    /// </summary>
    public static ClusterSpec Without(ClusterSpec spec, IReadOnlyList<ClusterMember> leaving, IReadOnlyCollection<Guid> poweredOff) =>
        spec with
        {
            Members = [.. spec.Members.Except(leaving)],
            HasKeptMasters = spec.HasKeptMasters && leaving.All(m => m.Role == NodeRole.Worker),
            NotCleaned = [.. spec.NotCleaned.Concat(leaving.Where(m => poweredOff.Contains(m.HostId))).DistinctBy(m => m.HostId)],
        };

    /// <summary>Checks the time limit of a drain.</summary>
    public static void CheckDrain(DrainOptions drain, List<FieldError> errors)
    {
        if (drain.Minutes is < 1 or > 120)
        {
            errors.Add(new("drainMinutes", ChangesMessages.DrainTimeoutInvalid));
        }
    }

    /// <summary>
    /// Checks that exactly the hosts in <paramref name="poweredOff"/> do not respond. A running host that counts as powered off would keep
    /// its Node, its pods and its certificates. In the opposite case, the drain would wait for pods that never terminate.
    /// </summary>
    /// <exception cref="InvalidInputException">The list differs from the hosts' state.</exception>
    public async Task CheckPowerAsync(
        IReadOnlyList<ClusterMember> leaving,
        IReadOnlyCollection<Guid> poweredOff,
        CancellationToken cancellationToken
    )
    {
        var errors = new List<FieldError>();
        foreach (var (member, why) in await health.ReachAsync(leaving, cancellationToken))
        {
            if (why is null && poweredOff.Contains(member.HostId))
            {
                errors.Add(new("poweredOff", ChangesMessages.HostNotPoweredOff(member)));
            }
            else if (why is not null && !poweredOff.Contains(member.HostId))
            {
                errors.Add(new("poweredOff", ChangesMessages.HostUnreachable(member, why)));
            }
        }

        InvalidInputException.ThrowIfAny(errors);
    }

    /// <summary>
    /// Checks that etcd keeps its quorum without these members. Each removal checks this again, but a deployment that would fail halfway
    /// must not start.
    /// </summary>
    /// <exception cref="InvalidInputException">etcd would lose its quorum.</exception>
    public async Task CheckQuorumAsync(
        ClusterSpec spec,
        IEnumerable<ClusterMember> leaving,
        string field,
        CancellationToken cancellationToken
    )
    {
        var masters = leaving.Where(m => m.Role == NodeRole.ControlPlane).ToList();
        if (masters.Count > 0)
        {
            CheckQuorum(await health.ReadEtcdAsync(spec, cancellationToken), spec, masters, field);
        }
    }

    /// <summary>Checks that etcd keeps its quorum without these masters, for a caller that has already read etcd's members.</summary>
    public static void CheckQuorum(IReadOnlyList<EtcdMember> members, ClusterSpec spec, IReadOnlyList<ClusterMember> masters, string field)
    {
        var why = EtcdQuorum.WhyNotRemove(members, masters, spec.ControlPlane)
            ?? EtcdQuorum.WhyReadOnly(members, [.. masters.Select(m => EtcdQuorum.Leaving(members, m, spec.ControlPlane))]);
        if (why is not null)
        {
            throw new InvalidInputException(field, why);
        }
    }
}
