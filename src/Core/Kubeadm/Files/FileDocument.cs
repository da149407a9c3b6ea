namespace ClusterPanel.Core.Kubeadm;

/// <summary>Reads a file as YAML or JSON.</summary>
internal static class FileDocument
{
    /// <summary>The file's first document, or null if the file is invalid. The parser's error is dropped: it could quote a key.</summary>
    public static ConfigurationNode? Read(string text)
    {
        try
        {
            return ConfigurationText.Read(text.TrimStart('\uFEFF')).FirstOrDefault();
        }
        catch (Exception)
        {
            // The library throws exceptions of several types.
            return null;
        }
    }
}
