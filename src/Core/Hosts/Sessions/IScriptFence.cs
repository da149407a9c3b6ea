namespace ClusterPanel.Core.Hosts;

/// <summary>Protects a script that changes a host, so that only the current lease holder runs it.</summary>
public interface IScriptFence
{
    /// <summary>Adds the host's lock and the check of the lease.</summary>
    string Guard(string script);

    /// <summary>Adds only the check of the lease, for scripts that run too long to hold the lock.</summary>
    string Check(string script);
}
