using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>A check of a host before a deployment. It evaluates the host's facts and does not connect to the host.</summary>
/// <param name="Key">Its key, which is also the name of the file with which a host undoes the check's fixes.</param>
internal abstract record PreflightCheck(string Key) : Check(Key, PreflightMessages.CheckTitle(Key), PreflightMessages.CheckReason(Key))
{
    /// <summary>Checks a host.</summary>
    public abstract Finding Judge(PreflightSubject subject);

    /// <summary>
    /// Every command with which the panel can fix a host for this check. <see cref="Judge"/> offers those that suit the request. The panel
    /// runs no others, whatever a client sends.
    /// </summary>
    public virtual IEnumerable<HostFix> Fixes(Host host, HostFacts facts) => [];
}
