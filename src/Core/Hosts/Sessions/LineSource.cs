namespace ClusterPanel.Core.Hosts;

/// <summary>The source of a log line.</summary>
public enum LineSource
{
    /// <summary>The panel itself.</summary>
    Panel,

    /// <summary>Standard output of a command on a host.</summary>
    Output,

    /// <summary>Standard error of a command on a host.</summary>
    Error,
}
