namespace ClusterPanel.Core;

/// <summary>An exception whose reason is for users. Its <see cref="Exception.Message"/> is that reason in English.</summary>
public interface IExplained
{
    /// <summary>What went wrong, and what to do.</summary>
    Message Reason { get; }
}

/// <summary>Reads the reason of any exception.</summary>
public static class Explained
{
    extension(Exception exception)
    {
        /// <summary>The panel's message, or else the text of .NET or a library.</summary>
        public Message Reason => exception is IExplained explained ? explained.Reason : exception.Message;
    }
}
