using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>A check of a host before a deployment. It evaluates the host's facts and does not connect to the host.</summary>
public interface IPreflightCheck
{
    /// <summary>Title of the check's column.</summary>
    Message Title { get; }

    /// <summary>Why the check matters, as a sentence. Null if the advice says it.</summary>
    Message? Why => null;

    /// <summary>The limit for the measured value, or null if there is none.</summary>
    Message? Limit(PreflightSubject subject) => null;

    /// <summary>Checks a host.</summary>
    CheckResult Judge(PreflightSubject subject);

    /// <summary>
    /// Every command with which the panel can fix a host for this check. <see cref="Judge"/> offers those that suit the request. The panel
    /// runs no others, whatever a client sends.
    /// </summary>
    /// <param name="host">The host.</param>
    /// <param name="facts">Its facts.</param>
    IEnumerable<HostFix> Fixes(Host host, HostFacts facts) => [];
}
