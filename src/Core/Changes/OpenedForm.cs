using System.Text.Json;

namespace ClusterPanel.Core.Changes;

/// <summary>Keeps a form that sends all its fields from undoing what somebody has stored since it was opened.</summary>
public static class OpenedForm
{
    /// <summary>Compares the values with which a form was opened with those that are stored now.</summary>
    /// <exception cref="ConflictException">They differ.</exception>
    public static void ThrowIfChanged<T>(T opened, T stored)
    {
        // Records compare their lists by reference.
        if (JsonSerializer.Serialize(opened) != JsonSerializer.Serialize(stored))
        {
            throw new ConflictException(ChangesMessages.ChangedMeanwhile);
        }
    }
}
